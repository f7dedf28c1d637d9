import { Button, NativeSelect } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { NOBODY } from '../../backups/enrolment/person.js';
import { Folded } from '../../backups/enrolment/folded.js';
import { IdentityForm } from '../../backups/enrolment/identity-form.js';
import { isMailFit } from './draft-fault.js';
import type { ExecutorDraft, ReachDraft } from './family-draft.js';
import { ReachFields } from './reach-fields.js';

interface BeneficiaryFormProps {
  /** Empty while the guardians are not known yet. */
  readonly guardians: FederationView['guardians'];
  /** Undefined for a new beneficiary. */
  readonly initial: ExecutorDraft | undefined;
  readonly next?: string;
  readonly onBack: () => void;
  readonly onDone: (person: ExecutorDraft) => void;
  /** Offers a second way to submit, which leads to another person. */
  readonly onAnother?: (person: ExecutorDraft) => void;
}

/** Asks whether a beneficiary is a guardian, whose vote on the inheritance must not count. */
export function GuardianSelect(props: {
  readonly guardians: FederationView['guardians'];
  /** Needed if the page asks about several people. */
  readonly name?: string | undefined;
  readonly value: number | null;
  readonly onChange: (guardianIndex: number | null) => void;
}): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <NativeSelect
      size="md"
      label={props.name === undefined ? t('family.person.guardian') : t('who.guardian', { name: props.name })}
      description={t('family.person.guardianText')}
      value={props.value === null ? '' : String(props.value)}
      data={[
        { value: '', label: t('family.person.noGuardian') },
        ...props.guardians.map(({ index, name }) => ({ value: String(index), label: name })),
      ]}
      onChange={({ currentTarget: { value } }) => props.onChange(value === '' ? null : Number(value))}
    />
  );
}

/** Asks for a beneficiary's name and date of birth. Contact details are optional and folded away. */
export function BeneficiaryForm(props: BeneficiaryFormProps): React.JSX.Element {
  const { guardians, initial, next, onBack, onDone, onAnother } = props;
  const { t, i18n } = useTranslation('later');
  const [reach, setReach] = useState<ReachDraft>(initial ?? { contact: '', mail: '', language: i18n.language });
  const [guardianIndex, setGuardianIndex] = useState(initial?.guardianIndex ?? null);
  const wantsAnother = useRef(false);
  // Not a submit button, which the Enter key would then press. Safari 15 has no `requestSubmit`.
  const submitForAnother = ({ currentTarget: { form } }: React.MouseEvent<HTMLButtonElement>): void => {
    wantsAnother.current = true;
    form?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
    wantsAnother.current = false;
  };
  return (
    <IdentityForm
      whose="beneficiary"
      initial={initial ?? NOBODY}
      next={next}
      onBack={onBack}
      onDone={({ identity }) => {
        if (!isMailFit(reach)) return;
        const { contact, mail, language } = reach;
        const submit = wantsAnother.current ? onAnother : onDone;
        submit?.({ digest: null, identity, guardianIndex, contact: contact.trim(), mail, language });
      }}
    >
      <Folded title={t('family.person.more')} mustShow={!isMailFit(reach)}>
        <ReachFields reach={reach} onChange={setReach} isExecutor />
      </Folded>
      {guardians.length === 0 ? null : (
        <GuardianSelect guardians={guardians} value={guardianIndex} onChange={setGuardianIndex} />
      )}
      {onAnother === undefined ? null : (
        <Button variant="light" onClick={submitForAnother}>
          {t('who.another')}
        </Button>
      )}
    </IdentityForm>
  );
}
