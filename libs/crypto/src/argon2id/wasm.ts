/** The target of a dynamic import. Importing `hash-wasm` itself that way would keep all its algorithms in a bundle. */
export { argon2id } from 'hash-wasm';
