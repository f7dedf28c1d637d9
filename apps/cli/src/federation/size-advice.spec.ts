import { describe, expect, it } from '@jest/globals';
import type { ConfigView } from '@wardkeep/operator';
import { FederationSize } from '@wardkeep/protocol/internal';
import { Command } from 'commander';
import { notesOf, type Session } from '../command/define-command.js';
import { sizeAdviceLines } from '../membership/config.view.js';
import { addFederationCommands } from './federation.command.js';

function adviceFor({ guardians, recoverThreshold, approvalThreshold }: FederationSize): string {
  const config = { guardians: Array.from({ length: guardians }), recoverThreshold, approvalThreshold };
  return sizeAdviceLines(config as Partial<ConfigView> as ConfigView).join('\n');
}

describe('advice on the size of a new federation', () => {
  it('recommends four guardians in the help of propose, with the thresholds that they get by default', () => {
    const program = new Command();
    addFederationCommands(program, {} as Session);
    const propose = program.commands.find((command) => command.name() === 'propose')!;
    const usual = FederationSize.defaults(4).toString();
    expect(notesOf(propose)).toContain(`Four guardians are recommended, and get ${usual} by default`);
  });

  it('warns of doubled guesses in 2-of-3, and does not suggest unanimous approval', () => {
    const advice = adviceFor(FederationSize.defaults(3));
    expect(advice).toContain('In 2-of-3, one corrupt guardian can double the guesses');
    expect(advice).toContain('Four guardians (3-of-4) are recommended.');
    expect(advice).not.toContain('--approval-threshold');
  });

  it.each([5, 7, 49])('suggests an approval threshold that removes the warning for %i guardians', (guardians) => {
    const size = FederationSize.defaults(guardians);
    const suggested = Number(/--approval-threshold (\d+)/.exec(adviceFor(size))?.[1]);
    expect(adviceFor(FederationSize.of(guardians, size.recoverThreshold, suggested))).toBe('');
  });

  it.each([4, 6, 50])('is empty for the default thresholds of %i guardians', (guardians) => {
    expect(adviceFor(FederationSize.defaults(guardians))).toBe('');
  });
});
