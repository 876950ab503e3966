/** What the system that runs the tests offers. */

export const isLinux: boolean = process.platform === 'linux'

/** File modes, symbolic links for every user, `sh` and `curl` with HTTP/2: Linux and macOS have them. */
export const isPosix: boolean = process.platform !== 'win32'
