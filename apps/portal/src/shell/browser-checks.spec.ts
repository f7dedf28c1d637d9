import { expect, it } from '@jest/globals';
import { findWebAssemblyError } from './browser-checks.js';

it('findWebAssemblyError gives WEBASSEMBLY_UNAVAILABLE only where no module compiles', () => {
  expect(findWebAssemblyError()).toBeNull();
  const { Module } = WebAssembly;
  Reflect.set(WebAssembly, 'Module', undefined);
  const error = findWebAssemblyError();
  Reflect.set(WebAssembly, 'Module', Module);
  expect(error).toMatchObject({ code: 'WEBASSEMBLY_UNAVAILABLE' });
});
