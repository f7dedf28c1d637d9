import { describe, expect, it } from '@jest/globals';
import type { ProposalView } from '@wardkeep/operator';
import { chooseProposal } from './federation.command.js';

const WORDS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j', 'k', 'l'];
const proposal = (configId: string, fingerprint = WORDS, status: ProposalView['status'] = 'proposed'): ProposalView =>
  ({ configId, fingerprint, status }) as Partial<ProposalView> as ProposalView;
const other = [...WORDS].reverse();

describe('when a proposal is chosen', () => {
  it('picks the only one that is not refused', () => {
    expect(chooseProposal([proposal('x', other, 'refused'), proposal('y')], {}).configId).toBe('y');
  });

  it('picks by fingerprint, in any case and punctuation, or by config id', () => {
    const both = [proposal('x', other), proposal('y')];
    expect(chooseProposal(both, { fingerprint: `  ${WORDS.join(', ').toUpperCase()}\n` }).configId).toBe('y');
    expect(chooseProposal(both, { configId: 'x' }).configId).toBe('x');
  });

  it('throws FINGERPRINT_DIFFERS when no proposal has the fingerprint', () => {
    expect(() => chooseProposal([proposal('y')], { fingerprint: other.join(' ') })).toThrow('do not sign');
    expect(() => chooseProposal([proposal('y')], { fingerprint: '' })).toThrow('do not sign');
  });

  it('throws AMBIGUOUS among several and USAGE when there is none', () => {
    expect(() => chooseProposal([proposal('x', other), proposal('y')], {})).toThrow('several federations');
    expect(() => chooseProposal([], {})).toThrow('no matching proposal');
    expect(() => chooseProposal([proposal('y')], { configId: 'z' })).toThrow('no matching proposal');
  });
});
