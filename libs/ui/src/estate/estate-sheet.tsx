/** The record of an estate, as heirs and guardians read and print it. It holds no secret. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useFormat } from '../text/format.js';
import { readableBirthDate as readableDay, readableIdentity } from '../text/readable-identity.js';
import type { EstateFacts, Evidence, Item, Person, Release, Vote } from './estate-facts.js';
import './estate-sheet.css';

/** The documents that guardians choose from a list. Any other is in a guardian's own words. */
const DOCUMENTS = ['passport', 'identity card', 'driving licence', 'residence permit', 'none'];

const nameOf = (identity: Person): string => readableIdentity({ identity });

function Row({ label, children }: { readonly label: string; readonly children: ReactNode }): React.JSX.Element {
  return (
    <div>
      <dt>{label}</dt>
      <dd>{children}</dd>
    </div>
  );
}

/** Paper travels, so each time names its zone. */
function useWriteTime(): (ms: number) => string {
  const { language } = useTranslation().i18n;
  const day = { year: 'numeric', month: 'short', day: 'numeric' } as const;
  const time = new Intl.DateTimeFormat(language, { ...day, hour: 'numeric', minute: '2-digit', timeZoneName: 'short' });
  // Anyone can sign a time beyond the last that a `Date` holds.
  return (ms) => time.format(Math.min(ms, 8.64e15));
}

function EvidenceRow({ name, at, check, papers }: Evidence): React.JSX.Element {
  const { t } = useTranslation('estate');
  const [format, writeTime] = [useFormat(), useWriteTime()];
  const seen = format.list(papers.map((kind) => t(`estate.papers.${kind}`)));
  return (
    <Row label={writeTime(at)}>
      {check === null ? t('estate.saw', { name, papers: seen }) : t(`estate.checks.${check}`, { name })}
    </Row>
  );
}

function VoteRow({ vote, diedOn }: { readonly vote: Vote; readonly diedOn: string | null }): React.JSX.Element {
  const { t } = useTranslation('estate');
  const [format, writeTime] = [useFormat(), useWriteTime()];
  const documents = vote.documents.map((each) => (DOCUMENTS.includes(each) ? t(`estate.documents.${each}`) : each));
  const sentences = [
    t(`estate.decisions.${vote.decision}`, { name: vote.name }),
    ...(vote.method === null ? [] : [t(`estate.methods.${vote.method}`)]),
    ...(documents.length === 0 ? [] : [t('estate.shown', { documents: format.list(documents) })]),
    ...(vote.diedOn === null || vote.diedOn === diedOn
      ? []
      : [t('estate.otherDay', { day: readableDay(vote.diedOn) })]),
  ];
  return (
    <Row label={writeTime(vote.at)}>
      {sentences.join(' ')} {vote.counts ? null : <strong>{t('estate.void')}</strong>}
    </Row>
  );
}

function ReleaseRow({ claim, to, at, by, isComplete, isEarlierVersion }: Release): React.JSX.Element {
  const { t } = useTranslation('estate');
  const [format, writeTime] = [useFormat(), useWriteTime()];
  const who = t(`estate.to.${claim}`, { name: to === null ? t('estate.unnamed') : nameOf(to) });
  const sentences = [
    ...(by.length === 0 ? [] : [t('estate.by', { names: format.list(by.map(({ name }) => name)) })]),
    ...(isEarlierVersion ? [t('estate.earlier')] : []),
  ];
  return (
    <Row label={writeTime(at)}>
      {isComplete ? <strong>{t('estate.released', { who })}</strong> : t('estate.begun', { who })} {sentences.join(' ')}
    </Row>
  );
}

function ItemEntry({ item, title }: { readonly item: Item; readonly title: string }): React.JSX.Element {
  const { t } = useTranslation('estate');
  const writeTime = useWriteTime();
  const { backupId, committedAt, state, opensAt, releases, mayLackReleases } = item;
  return (
    <div className="ward-estate-item">
      <h4>{title}</h4>
      <dl>
        <Row label={t('estate.reference')}>
          <span className="ward-mono" translate="no">
            {backupId}
          </span>
        </Row>
        <Row label={t('estate.stored')}>{writeTime(committedAt)}</Row>
        <Row label={t('estate.state')}>
          {opensAt === null ? t(`estate.states.${state}`) : t('estate.opens', { when: writeTime(opensAt) })}
        </Row>
        {releases.map((release) => (
          <ReleaseRow key={release.id} {...release} />
        ))}
      </dl>
      {mayLackReleases ? <p>{t('estate.mayLackReleases')}</p> : null}
      {!mayLackReleases && releases.length === 0 ? <p>{t('estate.noRelease')}</p> : null}
    </div>
  );
}

/** Its texts load on first use, in the namespace `estate`. */
export function EstateSheet(props: {
  readonly record: EstateFacts;
  /** An heir's record lists only his own items. */
  readonly reader: 'heir' | 'guardian';
  /** What the reader calls each item, by backup id. Guardians do not know what an item holds. */
  readonly titles?: ReadonlyMap<string, string>;
}): React.JSX.Element {
  const { t } = useTranslation('estate');
  const [format, writeTime] = [useFormat(), useWriteTime()];
  const { record, reader, titles } = props;
  const { deceased, claimant, diedOn, items } = record;
  return (
    <article className="ward-estate">
      <h2>{t('estate.title')}</h2>
      <p>{t('estate.source', { names: format.list(record.reportedBy), when: writeTime(record.asOf) })}</p>
      {record.mayLackEntries ? (
        <p>
          <strong>{t('estate.mayLackEntries')}</strong>
        </p>
      ) : null}
      <h3>{t('estate.death')}</h3>
      <dl>
        <Row label={t('estate.deceased')}>
          {deceased.length === 0
            ? t('estate.notShown')
            : deceased.map((each, at) => <div key={at}>{nameOf(each)}</div>)}
        </Row>
        <Row label={t('estate.diedOn')}>{diedOn === null ? t('estate.notKnown') : readableDay(diedOn)}</Row>
        {record.evidence.map((each, at) => (
          <EvidenceRow key={at} {...each} />
        ))}
      </dl>
      <h3>{t('estate.claim')}</h3>
      <dl>
        <Row label={t('estate.claimant')}>{claimant === null ? t('estate.notShown') : nameOf(claimant)}</Row>
        <Row label={t('estate.federation')}>{record.federation}</Row>
        <Row label={t('estate.words')}>
          <span translate="no">{record.words.join(' ')}</span>
        </Row>
        <Row label={t('estate.status')}>{t(`estate.statuses.${record.status}`)}</Row>
        {record.votes.map((vote, at) => (
          <VoteRow key={at} vote={vote} diedOn={diedOn} />
        ))}
      </dl>
      <h3>{t('estate.items')}</h3>
      <p>{t(`estate.scope.${reader}`)}</p>
      {items.length === 0 ? <p>{t('estate.noItems')}</p> : null}
      {items.map((item, at) => (
        <ItemEntry
          key={item.backupId}
          item={item}
          title={titles?.get(item.backupId) ?? t('estate.item', { number: at + 1 })}
        />
      ))}
      <footer>{t('estate.meaning')}</footer>
    </article>
  );
}
