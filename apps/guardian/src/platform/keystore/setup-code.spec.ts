import { expect, it } from '@jest/globals';
import { setupRequest } from '@wardkeep/operator';
import { hashSetupCode } from './setup-code.js';

const CODE = '7K3M-Q0TZ-91BD-XW5H';

it('reads a setup code that is pasted with all that its command printed', () => {
  const printed = `Setup code, shown only now: ${CODE} Enter it at https://ada.example.org/admin/ within 24 hours.`;
  expect(hashSetupCode(setupRequest.shape.code.parse(printed))).toBe(hashSetupCode('7k3m qotz 9lbd xw5h'));
});

it('reads all of a longer code that an installation has chosen', () => {
  expect(hashSetupCode(`${CODE}-AAAA`)).not.toBe(hashSetupCode(CODE));
});
