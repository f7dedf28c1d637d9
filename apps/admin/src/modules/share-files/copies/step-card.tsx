import { SectionCard } from '@wardkeep/ui';
import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';

/** A step that replaces the one before it. It takes the focus, since the button that led here is gone. */
export function StepCard(props: {
  readonly step: 'named' | 'print' | 'scan' | 'confirm' | 'result';
  readonly children: ReactNode;
}): React.JSX.Element {
  const { t } = useTranslation();
  const card = useRef<HTMLDivElement>(null);
  useEffect(() => {
    card.current?.focus({ preventScroll: true });
    window.scrollTo(0, 0);
  }, []);
  return (
    <div ref={card} tabIndex={-1} style={{ outline: 'none' }}>
      <SectionCard title={t(`copies.steps.${props.step}`)}>{props.children}</SectionCard>
    </div>
  );
}
