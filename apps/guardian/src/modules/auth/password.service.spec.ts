// @tier ci
import { expect, test } from '@jest/globals';
import { hash } from 'argon2';
import { PasswordService } from './password.service.js';

test('passwords are hashed with Argon2id at RFC 9106 cost, and verify in any Unicode composition', async () => {
  const passwords = new PasswordService();
  const stored = await passwords.hash('Zoe\u0308 17');
  expect(stored).toMatch(/^\$argon2id\$v=19\$m=65536,t=3,p=4\$/);
  expect(await passwords.verify(stored, 'Zoë 17')).toBe(true);
  expect(await passwords.verify(stored, 'Zoe 17')).toBe(false);
  expect(await passwords.verify(null, 'no account has this password')).toBe(false);
});

test('a pasted password works when typed, and one that an earlier release stored works as before', async () => {
  const passwords = new PasswordService();
  const pasted = 'Ada\u2019s old mill\u200b ';
  expect(await passwords.verify(await passwords.hash(pasted), "Ada's old mill")).toBe(true);
  expect(await passwords.verify(await hash(pasted, { memoryCost: 1024 }), pasted)).toBe(true);
});
