import { Alert } from '@mantine/core';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import type { HeirsReport } from './claim-status.js';
import { fullName } from './draft.js';

/** Says under which names of the deceased the guardians have not searched, and what makes them do so. */
export function UnconfirmedNames(props: {
  readonly report: HeirsReport | undefined;
  /** In the claim's order. Empty if they are not at hand, as on a device that joined the claim. */
  readonly names: readonly IdentityInput[];
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const { report } = props;
  if (report?.unconfirmedNames === undefined) return null;
  const names = report.unconfirmedNames.flatMap((at) => props.names[at] ?? []).map(fullName);
  const title = t(names.length === 0 ? 'heirs.unconfirmed.unnamed' : 'heirs.unconfirmed.title', {
    names: format.list(names),
  });
  return (
    <Alert color="yellow" role="status" icon={<Icon name="info" />} title={title}>
      {t('heirs.unconfirmed.text', { needed: report.approvalsNeeded })}
    </Alert>
  );
}
