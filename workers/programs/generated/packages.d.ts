/** The bundled packages: CommonJS texts by name, deflated, in base64. */
export const units: Readonly<Record<string, string>>
