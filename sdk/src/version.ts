/** Of this package; a test holds it to package.json. */
export const version = '0.11.0'
