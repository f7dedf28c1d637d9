import type { MemorableAssessment } from '@wardkeep/protocol/internal';

const LEVELS: Readonly<Record<MemorableAssessment['level'], string>> = Object.freeze({
  name: 'only your own personal data, so a threshold of colluding guardians could open the backup',
  weak: 'weak: safe from outsiders and any single guardian, but not from a threshold of colluding guardians',
  fair: 'fair',
  strong: 'strong',
});

/** Describes the strength of the memorable information without revealing it. */
export function memorableLines({ level, warnings }: MemorableAssessment): string[] {
  const remarks = warnings.map((warning) => warning.toLowerCase().replaceAll('_', ' '));
  return [
    `Memorable information: ${LEVELS[level]}.${remarks.length === 0 ? '' : ` (${remarks.join(', ')})`}`,
    'Case and spacing do not matter. If you forget it, nobody can reset it.',
  ];
}
