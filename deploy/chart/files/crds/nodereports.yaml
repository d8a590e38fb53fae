apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nodereports.dragoman.dev
spec:
  group: dragoman.dev
  scope: Cluster
  names: {kind: NodeReport, listKind: NodeReportList, plural: nodereports, singular: nodereport}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - {name: Node, type: string, jsonPath: .spec.nodeName}
        - {name: Healthy, type: string, jsonPath: '.status.conditions[?(@.type=="Healthy")].status'}
        - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Healthy")].reason'}
        - {name: Renewed, type: date, jsonPath: .status.renewTime}
      schema:
        openAPIV3Schema:
          description: The problems of one driver on one node. Its agent creates and writes the object.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [nodeName, driver]
              properties:
                nodeName: {type: string, maxLength: 253}
                driver: {type: string, maxLength: 63}
            status:
              description: What the active agent reports. It holds for validSeconds after renewTime.
              type: object
              properties:
                podUID: {type: string}
                renewTime: {type: string, format: date-time}
                validSeconds: {type: integer}
                problems:
                  type: array
                  maxItems: 20
                  items:
                    type: object
                    required: [reason, message]
                    properties:
                      reason: {type: string}
                      message: {type: string}
                      advice: {type: string}
                      facts:
                        description: The cause as data, for programs. Missing if only its text is known.
                        type: object
                        properties:
                          reason: {type: string}
                          links: {type: array, items: {type: string}}
                          entries: {type: array, items: {type: string}}
                          evidence: {type: string}
                          advice: {type: string}
                          claimUID: {type: string}
                          pool: {type: string}
                          missingManagers: {type: array, items: {type: string}}
                          podUIDs: {type: array, items: {type: string}}
                          addresses: {type: array, items: {type: string}}
                conditions:
                  type: array
                  items:
                    type: object
                    required: [type, status]
                    properties:
                      type: {type: string}
                      status: {type: string}
                      reason: {type: string}
                      message: {type: string}
                      observedGeneration: {type: integer}
                      lastTransitionTime: {type: string, format: date-time}
                links:
                  description: The names of the node's links, without those of pods. Missing if there are too many.
                  type: array
                  maxItems: 512
                  items: {type: string}
                unhealthy:
                  description: Why published devices are unhealthy.
                  type: array
                  maxItems: 20
                  items:
                    type: object
                    required: [cause, devices]
                    properties:
                      cause: {type: string}
                      facts:
                        description: The cause as data, for programs. Missing if only its text is known.
                        type: object
                        properties:
                          reason: {type: string}
                          links: {type: array, items: {type: string}}
                          entries: {type: array, items: {type: string}}
                          evidence: {type: string}
                          advice: {type: string}
                          claimUID: {type: string}
                          pool: {type: string}
                          missingManagers: {type: array, items: {type: string}}
                          podUIDs: {type: array, items: {type: string}}
                          addresses: {type: array, items: {type: string}}
                      devices: {type: array, maxItems: 256, items: {type: string}}
                withheld:
                  description: Why named entries of the managers' settings, such as a fragment's, have no published device.
                  type: array
                  maxItems: 20
                  items:
                    type: object
                    required: [cause, entries]
                    properties:
                      cause: {type: string}
                      facts:
                        description: The cause as data, for programs. Missing if only its text is known.
                        type: object
                        properties:
                          reason: {type: string}
                          links: {type: array, items: {type: string}}
                          entries: {type: array, items: {type: string}}
                          evidence: {type: string}
                          advice: {type: string}
                          claimUID: {type: string}
                          pool: {type: string}
                          missingManagers: {type: array, items: {type: string}}
                          podUIDs: {type: array, items: {type: string}}
                          addresses: {type: array, items: {type: string}}
                      entries: {type: array, maxItems: 256, items: {type: string}}
                notes:
                  description: What does not work on this node because of its settings, and may be intended.
                  type: array
                  items: {type: string}
                notesTime:
                  description: Not used. Agents up to 0.1.8 write it.
                  type: string
                  format: date-time
                chain:
                  description: How far each device manager got on the way from its package to a published device.
                  type: object
                  properties:
                    plugins:
                      description: The plugins of each version and state, with their packages.
                      type: array
                      items:
                        type: object
                        properties:
                          version: {type: string}
                          state: {type: string}
                          packages: {type: object, additionalProperties: {type: string}}
                    managers:
                      type: array
                      items:
                        type: object
                        properties:
                          type: {type: string}
                          typeUnknown: {type: boolean, description: The type is only the name of a plugin or section.}
                          package: {type: string}
                          settingsKey: {type: string}
                          attributes: {type: array, items: {type: string}}
                          used: {type: boolean, description: It has settings or devices.}
                          publishes: {type: boolean}
                          stops:
                            description: The steps at which it loses devices, and attribute values of those.
                            type: array
                            items:
                              type: object
                              properties:
                                step: {type: string}
                                cause: {type: string}
                                advice: {type: string}
                                values: {type: array, items: {type: string}}
                    pools:
                      description: Missing if there are too many.
                      type: array
                      maxItems: 64
                      items:
                        type: object
                        properties:
                          name: {type: string}
                          stop:
                            description: Why it has no device.
                            type: object
                            properties:
                              step: {type: string}
                              cause: {type: string}
                              advice: {type: string}
                              values: {type: array, items: {type: string}}
                    inPod:
                      description: The agent runs from an image, which decides how a plugin is installed.
                      type: boolean
                    stops:
                      description: What stops every manager.
                      type: array
                      items:
                        type: object
                        properties:
                          step: {type: string}
                          cause: {type: string}
                          advice: {type: string}
                          values: {type: array, items: {type: string}}
                chainTime:
                  description: Not used. Agents up to 0.1.8 write it.
                  type: string
                  format: date-time
                candidate:
                  description: The same of an agent that fails or waits to become the active one.
                  type: object
                  properties:
                    podUID: {type: string}
                    renewTime: {type: string, format: date-time}
                    validSeconds: {type: integer}
                    problems:
                      type: array
                      maxItems: 20
                      items:
                        type: object
                        required: [reason, message]
                        properties:
                          reason: {type: string}
                          message: {type: string}
                          advice: {type: string}
                          facts:
                            description: The cause as data, for programs. Missing if only its text is known.
                            type: object
                            properties:
                              reason: {type: string}
                              links: {type: array, items: {type: string}}
                              entries: {type: array, items: {type: string}}
                              evidence: {type: string}
                              advice: {type: string}
                              claimUID: {type: string}
                              pool: {type: string}
                              missingManagers: {type: array, items: {type: string}}
                              podUIDs: {type: array, items: {type: string}}
                              addresses: {type: array, items: {type: string}}
