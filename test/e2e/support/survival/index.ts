export * from './load-balancer.js';
export * from './killing-transport.js';
