import type { ProgressEvent, ProgressListener, ProgressStep } from '@wardkeep/client/internal';
import type { Terminal } from './terminal.js';

const WORDS: Readonly<Partial<Record<ProgressStep, string>>> = Object.freeze({
  'find-federation': 'finding the federation',
  'check-currency': 'checking that the config is current',
  'derive-keys': 'deriving keys',
  'seal-parts': 'encrypting the parts',
  stage: 'sending each guardian its part',
  commit: 'committing',
  'check-up': "checking each guardian's part",
  carry: 'submitting to the guardians',
  'open-claim': 'opening the claim',
  'send-evidence': 'sending evidence',
  'query-claim': 'fetching the claim status',
  ticket: 'registering the guess',
  evaluate: 'trying the memorable information',
  release: 'collecting the parts',
  'open-backup': 'opening the backup',
  'install-owner-key': 'installing a new owner key',
});

const MARKS = Object.freeze({ ok: '✓', refused: '✗', unreachable: '–', invalid: '!', skipped: '·', moved: '→' });

interface ProgressLine {
  /** Undefined if the terminal shows no progress. */
  readonly listener: ProgressListener | undefined;
  /** Ends the current line, if any. */
  end(): void;
}

/** Draws one line per step, with one mark per guardian. */
export function progressOn(terminal: Terminal): ProgressLine {
  if (!terminal.showsProgress) return { listener: undefined, end: () => undefined };
  let marks = new Map<number, string>();
  let transferred = '';
  let isOpen = false;
  const draw = (step: ProgressStep, end: string): void => {
    const drawn = [...marks].sort(([a], [b]) => a - b).map(([index, mark]) => `${nameOf(index)}${mark}`);
    terminal.err(`\r\u001B[2K  ${WORDS[step] ?? step} … ${transferred}${drawn.join(' ')}${end}`);
    isOpen = end === '';
  };
  const listener = (event: ProgressEvent): void => {
    if (event.state === 'begun') marks = new Map();
    if (event.state === 'begun' || event.state === 'done') transferred = '';
    if (event.state === 'transferring')
      transferred = `${String(Math.floor((100 * event.doneBytes) / event.totalBytes))} % `;
    if (event.state === 'answered') marks.set(event.index, event.isBusy ? ' is busy' : MARKS[event.outcome]);
    if (event.state === 'waiting') marks.set(event.index, ' has too many requests, waiting');
    if (event.state === 'renewing') marks.set(event.index, ' is resharing, waiting');
    draw(event.step, event.state === 'done' ? '\n' : '');
  };
  return {
    listener,
    end: () => {
      if (isOpen) terminal.err('\n');
      isOpen = false;
    },
  };
}

/** A node known only from an invite has no index yet. */
function nameOf(index: number): string {
  return index > 0 ? String(index) : '';
}
