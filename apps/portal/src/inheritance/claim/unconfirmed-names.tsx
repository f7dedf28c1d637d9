import { Alert } from '@mantine/core';
import { mayShareMeeting, type IdentityInput } from '@wardkeep/protocol/internal';
import { Icon, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import type { HeirsReport } from './claim-status.js';
import { fullName } from '../../shell/full-name.js';

/** Says under which names of the deceased the guardians have not searched, and what makes them do so. */
export function UnconfirmedNames(props: {
  readonly report: HeirsReport | undefined;
  /** In the claim's order. Empty if they are not at hand, as on a device that joined the claim. */
  readonly names: readonly IdentityInput[];
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow(60_000);
  const { report } = props;
  if (report?.unconfirmedNames === undefined) return null;
  const unconfirmed = report.unconfirmedNames.flatMap((at) => props.names[at] ?? []);
  const confirmed = props.names.filter((name) => !unconfirmed.includes(name));
  const areSpellings =
    unconfirmed.length > 0 && unconfirmed.every((name) => confirmed.some((other) => mayShareMeeting(name, other, now)));
  const names = unconfirmed.map(fullName);
  const title = t(names.length === 0 ? 'heirs.unconfirmed.unnamed' : 'heirs.unconfirmed.title', {
    names: format.list(names),
  });
  return (
    <Alert color="yellow" role="status" icon={<Icon name="info" />} title={title}>
      {t(areSpellings ? 'heirs.unconfirmed.spelling' : 'heirs.unconfirmed.text', { needed: report.approvalsNeeded })}
    </Alert>
  );
}
