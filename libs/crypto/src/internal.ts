/**
 * NOT PUBLIC: the entry point of Wardkeep's own programs, which may change in any release. It has the current functions
 * without compatibility wrappers, and it exports whole files, so a new name needs no entry here.
 *
 * @packageDocumentation
 */
export * from './current.js';
export * from '#steps';
export * from './age-keys.js';
export * from './age-recipient.js';
export * from './entry.js';
export * from './feldman.js';
export * from './group.js';
export * from './hpke.js';
export * from './jcs-body.js';
export * from './kem.js';
export * from './lru-cache.js';
export * from './pedersen-generator.js';
export * from './portable/host.js';
export type { HostPrimitives } from './portable/primitive-types.js';
export { setHostPrimitives } from './portable/primitives.js';
export * from './sealing-key.js';
export * from './wallet-keys.js';
