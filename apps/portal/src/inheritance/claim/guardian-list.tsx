import type { FederationView } from '@wardkeep/client/browser';
import { Icon, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Contact } from '../../backups/enrolment/federation-check.js';
import { Reason } from '../../recovery/reason.js';
import { guardianMark, type HeirsReport, isMeeting, type Stage } from './claim-status.js';

const ICONS = Object.freeze({ approved: 'check', rejected: 'cross', offline: 'clock' } as const);

/** The guardians and their contacts, with their votes in the stages where those matter. */
export function GuardianList(props: {
  readonly federation: FederationView;
  readonly stage?: Stage;
  readonly report?: HeirsReport | undefined;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { federation, stage = 'unknown', report } = props;
  const approvals =
    report !== undefined && isMeeting(stage) ? (
      <strong role="status">
        {t('heirs.approvals', { count: report.approvals.length, needed: report.approvalsNeeded })}
      </strong>
    ) : undefined;
  return (
    <SectionCard title={t('heirs.guardians')} aside={approvals}>
      <ul className="portal-rows" style={{ margin: 0 }}>
        {federation.guardians.map(({ index, name, contact }) => {
          const mark = guardianMark(index, stage, report);
          const rejection = report?.decisions.find((each) => each.guardian === index && each.decision === 'reject');
          return (
            <li key={index}>
              <strong>{name}</strong>
              <Contact contact={contact} />
              {mark === null ? null : (
                <span className="portal-mark" data-mark={mark === 'approved' ? 'ok' : mark} style={{ width: '100%' }}>
                  <Icon name={ICONS[mark]} size={18} />
                  {t(`heirs.marks.${mark}`)}
                </span>
              )}
              {mark === 'rejected' ? <Reason reason={rejection?.reason ?? null} /> : null}
            </li>
          );
        })}
      </ul>
    </SectionCard>
  );
}
