export * from './ceremony.js';
export { RunningFederation } from './federation.js';
export { GuardianNode } from './guardian-node.js';
export { callConsole, ConsoleRefusal, type Answer } from './node-console.js';
export * from './reshares.js';
export { CONNECTION_LOST, ignoreCodes, NODE_DOWN, waitFor } from './wait.js';
export { World, type NodeChoices } from './world.js';
