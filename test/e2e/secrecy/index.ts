export * from './lifecycle.js';
export * from './provoke-errors.js';
