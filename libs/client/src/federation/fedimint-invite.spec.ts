import { describe, expect, it } from '@jest/globals';
import '@wardkeep/testing';
import { findFedimintInvite, inviteCodeOf } from './fedimint-invite.js';

const others = { federation_name: 'Harbour', welcome_message: '"hello"' };

describe('when an invite is read from Fedimint metadata', () => {
  it.each([
    ['as text', 'wk1qqqq'],
    ['as JSON', JSON.stringify('wk1qqqq')],
    ['as JSON with white space around it', ' "wk1qqqq"\n'],
  ])('finds the invite %s', (_how, value) => {
    expect(findFedimintInvite({ ...others, 'wardkeep:invite': value })).toBe('wk1qqqq');
  });

  it('returns null if there is none', () => {
    expect(findFedimintInvite(others)).toBeNull();
    expect(findFedimintInvite({ ...others, 'wardkeep:invite': null })).toBeNull();
    expect(findFedimintInvite(Object.create({ 'wardkeep:invite': 'wk1qqqq' }) as Record<string, unknown>)).toBeNull();
  });

  it('throws INPUT_INVALID for a value that is not a string', () => {
    expect(() => findFedimintInvite({ 'wardkeep:invite': ['wk1qqqq'] })).toThrowCode('INPUT_INVALID', 'InputError');
  });
});

describe('inviteCodeOf', () => {
  it('returns an invite code unchanged', () => {
    expect(inviteCodeOf('wk1 as typed')).toBe('wk1 as typed');
  });

  it('throws INPUT_INVALID if the metadata has no invite', () => {
    expect(() => inviteCodeOf(others)).toThrowCode('INPUT_INVALID', 'InputError');
  });
});
