/** The version of this package. A test checks that it equals the one in package.json. */
export const version = '0.15.0'
