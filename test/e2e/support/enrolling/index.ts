export * from './crashing-device.js';
export * from './recording-transport.js';
export * from './raw-http.js';
export * from './mutate-body.js';
export * from './mutating-transport.js';
