import { Alert, Button, Checkbox, Fieldset, Stack } from '@mantine/core';
import type { ClosedItem } from '@wardkeep/operator';
import { ConfirmByHold, ErrorNotice, Icon, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { EMPTY_IDENTITY, IdentityFields, identityOf, isIdentityTyped } from '../cases/identity-fields.js';
import { isComplete, MissingParts } from '../cases/missing-parts.js';

/** The node's limit. */
const MAX_NAMES = 8;

interface ErasureFormProps {
  readonly item: ClosedItem;
  readonly onDone: () => void;
}

/** The meeting with the owner. Her name comes from her papers, because her device may be in a thief's hands. */
export function ErasureForm({ item: { backupId, closedBy }, onDone }: ErasureFormProps): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const [names, setNames] = useState([EMPTY_IDENTITY]);
  const [isMet, setMet] = useState(false);
  const [isHers, setHers] = useState(false);
  const sign = useAction('signErasure', { refetch: ['erasures', 'allowances'], done: t('erasures.form.done'), onDone });
  const typed = names.filter(isIdentityTyped);
  const parts = { person: typed.length > 0, ownerMet: isMet, ownAct: isHers };
  return (
    <Stack>
      <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
        {t('erasures.form.papers')}
      </Alert>
      {names.map((name, at) => (
        <Fieldset key={at} legend={t(at === 0 ? 'erasures.form.name' : 'erasures.form.formerName')}>
          <IdentityFields value={name} onChange={(changed) => setNames(names.with(at, changed))} />
        </Fieldset>
      ))}
      {typed.length === names.length && names.length < MAX_NAMES ? (
        <div>
          <Button variant="subtle" size="sm" onClick={() => setNames([...names, EMPTY_IDENTITY])}>
            {t('erasures.form.addName')}
          </Button>
        </div>
      ) : null}
      <Checkbox
        label={t('erasures.form.met')}
        checked={isMet}
        onChange={(event) => setMet(event.currentTarget.checked)}
      />
      <Checkbox
        label={t(`erasures.form.hers.${closedBy.kind}`, { time: format.time(closedBy.at) })}
        description={t('erasures.form.notHers')}
        checked={isHers}
        onChange={(event) => setHers(event.currentTarget.checked)}
      />
      <MissingParts parts={parts} />
      <ErrorNotice error={sign.error} />
      <ConfirmByHold
        color="red"
        label={t('erasures.form.sign')}
        disabled={!isComplete(parts)}
        loading={sign.isPending}
        onConfirm={() => sign.mutate({ body: { backupId, closedBy: closedBy.id, identities: typed.map(identityOf) } })}
      />
    </Stack>
  );
}
