import type { Checklist } from '@wardkeep/operator';
import ch from './checklists/ch.json' with { type: 'json' };
import de from './checklists/de.json' with { type: 'json' };
import gb from './checklists/gb.json' with { type: 'json' };
import us from './checklists/us.json' with { type: 'json' };

/** Built-in checklists by ISO 3166-1 code, one file per country. Operators can replace them and add others. */
export const CHECKLISTS: Readonly<Record<string, Checklist>> = { CH: ch, DE: de, GB: gb, US: us };
