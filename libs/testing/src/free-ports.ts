/** Tests allocate their ports as a trial federation does, so that neither takes the other's. */
export { findFreePort } from '@wardkeep/operator/free-ports';
