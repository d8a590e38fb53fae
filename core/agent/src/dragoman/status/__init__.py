"""What agents and controllers report, and commands read: records, problems and the HTTP endpoints."""
