# Defines the custom resource Ship and its
# schema. Apply it before
# custom-resource-2.yaml.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ships.harbour.example.com
spec:
  group: harbour.example.com
  scope: Namespaced
  names:
    kind: Ship
    plural: ships
    singular: ship
    shortNames: ["sh"]
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          required: ["spec"]
          properties:
            spec:
              type: object
              required: ["tons"]
              properties:
                tons:
                  type: integer
                  minimum: 1
                draught:
                  type: integer
                  default: 4
                crew:
                  type: integer
              x-kubernetes-validations:
                - rule: "!has(self.crew) || self.crew <= self.tons"
                  message: a ship needs a ton for each of its crew
      additionalPrinterColumns:
        - name: Tons
          type: integer
          jsonPath: .spec.tons
        - name: Draught
          type: integer
          jsonPath: .spec.draught
