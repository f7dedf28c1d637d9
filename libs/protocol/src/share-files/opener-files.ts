/** The files of docs/protocol that are handed out with share files, and open them without this software. */
export const OPENER_FILES = Object.freeze({ opener: 'wardkeep_open.py', specification: 'opening.md' });
