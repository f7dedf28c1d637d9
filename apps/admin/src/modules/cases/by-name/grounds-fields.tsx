import { Alert, Checkbox, Fieldset, Stack, Text, TextInput } from '@mantine/core';
import type { CaseBackup, CaseView } from '@wardkeep/operator';
import { AS_TYPED, Icon, QrReader, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ApiError } from '../../../api/request.js';
import { type GroundsDraft, type GroundsOffer, hasGround, hasKitId } from './grounds-draft.js';
import { LossFields } from './loss-fields.js';
import { shortIdOf } from './short-ids.js';

interface Props {
  readonly caseView: CaseView;
  readonly offer: GroundsOffer;
  readonly value: GroundsDraft;
  readonly onChange: (value: GroundsDraft) => void;
  /** Why the node refused the last signature. */
  readonly error: Error | null;
}

/** The node's limits for the two grounds. */
const CHARACTERS = { kit: 8192, contact: 200 } as const;

/** A ground that the claimant supplies and the node checks. */
function TypedGround({ ground, value, onChange, error }: Props & { readonly ground: 'kit' | 'contact' }) {
  const { t } = useTranslation();
  const [isTyping, setTyping] = useState(false);
  // A refusal says nothing about a text that was changed afterwards.
  const [outdated, setOutdated] = useState<Error | null>(null);
  const typed = value[ground];
  const type = (text: string | null): void => {
    setOutdated(error);
    onChange({ ...value, [ground]: text });
  };
  const findFault = (text: string): string | null => {
    if (ground === 'kit' && text !== '' && !isTyping && !hasKitId(text)) return t('byName.kit.unreadable');
    const { ground: refused, triesLeft } = error instanceof ApiError && error !== outdated ? error.members : {};
    if (refused !== ground) return null;
    return typeof triesLeft === 'number' ? t('byName.contact.misfit', { count: triesLeft }) : t('byName.kit.misfit');
  };
  return (
    <>
      <Checkbox
        label={t(`byName.${ground}.tick`)}
        checked={typed !== null}
        onChange={(event) => type(event.currentTarget.checked ? '' : null)}
      />
      {typed === null ? null : (
        <Stack gap="xs" mb="xs">
          {ground === 'kit' ? <QrReader onText={type} /> : null}
          <TextInput
            label={t(`byName.${ground}.label`)}
            description={t(`byName.${ground}.hint`)}
            {...AS_TYPED}
            autoComplete="off"
            maxLength={CHARACTERS[ground]}
            value={typed}
            error={findFault(typed)}
            onFocus={() => setTyping(true)}
            onBlur={() => setTyping(false)}
            onChange={(event) => type(event.currentTarget.value)}
          />
        </Stack>
      )}
    </>
  );
}

function originOf({ invitedBy }: CaseBackup) {
  if (invitedBy === undefined) return 'unknown';
  if (invitedBy.isCancelled) return 'cancelled';
  return invitedBy.isSlip ? 'slip' : 'open';
}

function MemberGround({ caseView, backup, value, onChange }: Props & { readonly backup: CaseBackup }) {
  const { t } = useTranslation();
  const format = useFormat();
  const { backupId, invitedBy, firstEnrolledAt } = backup;
  const others = value.member.filter((id) => id !== backupId);
  return (
    <Checkbox
      label={t(`byName.member.${caseView.kind}`, { id: shortIdOf(caseView.backups, backupId) })}
      description={t(`byName.origin.${originOf(backup)}`, {
        date: format.date(firstEnrolledAt),
        name: invitedBy?.guardian,
      })}
      checked={value.member.includes(backupId)}
      onChange={(event) => onChange({ ...value, member: event.currentTarget.checked ? [...others, backupId] : others })}
    />
  );
}

/** Asks what ties the claim to its backups besides papers. */
export function GroundsFields(props: Props): React.JSX.Element {
  const { t } = useTranslation();
  const { caseView, offer, value, onChange } = props;
  const isContactOnly = value.contact !== null && value.kit === null && value.member.length === 0;
  const mayBeDoubted = caseView.kind === 'inheritance' || offer.asksLoss;
  return (
    <Fieldset legend={t('byName.question')}>
      <Stack gap="sm">
        {offer.isUnanswered ? null : <Text size="sm">{t('byName.why')}</Text>}
        <TypedGround {...props} ground="kit" />
        {offer.hasContact || value.contact !== null ? <TypedGround {...props} ground="contact" /> : null}
        {offer.backups.map((backup) => (
          <MemberGround key={backup.backupId} {...props} backup={backup} />
        ))}
        {offer.isUnanswered && hasGround(value) ? <Text size="sm">{t('byName.unanswered')}</Text> : null}
        {isContactOnly && mayBeDoubted ? (
          <Alert color="yellow" role="status" icon={<Icon name="info" />}>
            {t(`byName.contact.alone.${caseView.kind}`)}
          </Alert>
        ) : null}
        {offer.asksLoss && hasGround(value) ? (
          <LossFields caseView={caseView} value={value.loss} onChange={(loss) => onChange({ ...value, loss })} />
        ) : null}
      </Stack>
    </Fieldset>
  );
}
