# Chart values
plugins:
  example:
    image: dragoman-example:0.1.0
    parameters: [queueLength]
