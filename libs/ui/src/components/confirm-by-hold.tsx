/** A button for irreversible actions. It fires only after being held with the pointer, Space or Enter. */
import { Button, type MantineColor, Text } from '@mantine/core';
import { useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';

interface ConfirmByHoldProps {
  readonly label: string;
  readonly onConfirm: () => void;
  readonly color?: MantineColor;
  readonly disabled?: boolean;
  readonly loading?: boolean;
}

const HOLD_MS = 1500;

const isPress = (key: string): boolean => key === ' ' || key === 'Enter';

export function ConfirmByHold(props: ConfirmByHoldProps): React.JSX.Element {
  const { label, onConfirm, color = 'ward', disabled = false, loading = false } = props;
  const { t } = useTranslation('ui');
  const hint = useId();
  const [isHolding, setHolding] = useState(false);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  const pressedAt = useRef(0);
  const pressedBox = useRef<DOMRect | null>(null);
  const release = (): void => {
    clearTimeout(timer.current);
    timer.current = undefined;
    pressedBox.current = null;
    setHolding(false);
  };
  const confirm = (): void => {
    release();
    onConfirm();
  };
  const press = ({ timeStamp }: React.SyntheticEvent): void => {
    if (disabled || loading || timer.current !== undefined) return;
    setHolding(true);
    pressedAt.current = timeStamp;
    timer.current = setTimeout(confirm, HOLD_MS);
  };
  // Content that loads above the button can move it from under the pointer. Only the user's own movement cancels.
  const pressWithPointer = (event: React.PointerEvent): void => {
    event.currentTarget.setPointerCapture(event.pointerId);
    pressedBox.current = event.currentTarget.getBoundingClientRect();
    press(event);
  };
  const releaseIfOutside = ({ clientX: x, clientY: y }: React.PointerEvent): void => {
    const box = pressedBox.current;
    if (box !== null && (x < box.left || x > box.right || y < box.top || y > box.bottom)) release();
  };
  // On a busy page the release event can arrive before the timer fires, so compare the event timestamps.
  const letGo = ({ timeStamp }: React.SyntheticEvent): void => {
    if (timer.current !== undefined && timeStamp - pressedAt.current >= HOLD_MS) confirm();
    else release();
  };
  useEffect(() => () => clearTimeout(timer.current), []);
  return (
    <div>
      <Button
        fullWidth
        size="lg"
        color={color}
        disabled={disabled}
        loading={loading}
        className="ward-hold"
        data-holding={isHolding}
        aria-describedby={hint}
        style={{ '--hold-time': `${String(HOLD_MS)}ms` }}
        onPointerDown={pressWithPointer}
        onPointerMove={releaseIfOutside}
        onPointerUp={letGo}
        onPointerLeave={release}
        onPointerCancel={release}
        onContextMenu={(event) => event.preventDefault()}
        onKeyDown={(event) => {
          if (isPress(event.key)) {
            event.preventDefault();
            if (!event.repeat) press(event);
          }
        }}
        onKeyUp={letGo}
        onBlur={release}
      >
        <span className="ward-hold-fill" aria-hidden="true" />
        {label}
      </Button>
      <Text id={hint} size="sm" c="dimmed" mt={6} ta="center" aria-live="polite">
        {isHolding ? t('keepHolding') : t('holdHint')}
      </Text>
    </div>
  );
}
