import { describe, expect, it } from '@jest/globals';
import { findUrl } from './url.js';

describe('findUrl', () => {
  it('accepts an international host, however often it is called', () => {
    const hosts = new Set(Array.from({ length: 20_000 }, () => findUrl('https://reunión.example')?.host));
    expect([...hosts]).toEqual(['xn--reunin-fxa.example']);
  });

  it('returns null for other text', () => expect(findUrl('room 4')).toBeNull());
});
