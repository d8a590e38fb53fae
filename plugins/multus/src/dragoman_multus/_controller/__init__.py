"""The controller, which keeps Dragoman's objects in step with definitions and converted pods."""
