import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { useSessionState } from '../../backups/enrolment/session-state.js';
import { Correction, FindWrongClaim, type WrongClaim } from '../../recovery/correction.js';
import { usePlace } from '../../shell/use-place.js';
import { claimOf, draftOf } from './draft.js';
import { GuardianList } from './guardian-list.js';
import { DeadForm, SelfForm } from './who-form.js';

function CorrectHeirs({ wrong }: { readonly wrong: WrongClaim }): React.JSX.Element {
  const { t, i18n } = useTranslation();
  const navigate = useNavigate();
  const { claim, federation } = wrong;
  const [place, setPlace] = usePlace<'dead' | 'self'>('step', 'dead');
  const [draft, keep, forget] = useSessionState(`wardkeep-inheritance${claim.claimId}`, draftOf(claim));
  const back = (): void => void navigate(-1);
  return (
    <Correction wrong={wrong} at="/heirs" runText={t('heirs.runText')} step={place} onOpened={forget}>
      {(open) => (
        <>
          {place === 'dead' ? (
            <DeadForm draft={draft} onTyped={keep} onBack={back} onDone={() => setPlace('self')} />
          ) : (
            <SelfForm
              self={draft.self}
              onTyped={(self) => keep({ ...draft, self })}
              onBack={back}
              onDone={() => open(claimOf(draft, i18n.language))}
              next={t('correct.open')}
              emailHint={t('heirs.emailHint')}
            />
          )}
          <GuardianList federation={federation} />
        </>
      )}
    </Correction>
  );
}

/** Corrects the identities sent with an inheritance claim. */
export default function CorrectPage(): React.JSX.Element {
  return <FindWrongClaim>{(wrong) => <CorrectHeirs wrong={wrong} />}</FindWrongClaim>;
}
