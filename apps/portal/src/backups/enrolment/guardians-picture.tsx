import { ICON_PATHS } from '@wardkeep/ui';

const WIDTH = 300;
const MOST_DRAWN = 7;
const UNKNOWN = ['', '', ''];

/** A lock from which one line leads to each guardian. The text beside it says the same, so screen readers skip it. */
export function GuardiansPicture({ names }: { readonly names: readonly string[] }): React.JSX.Element {
  const drawn = names.length === 0 ? UNKNOWN : names.slice(0, MOST_DRAWN);
  const middle = WIDTH / 2;
  const gap = Math.min(72, WIDTH / drawn.length);
  return (
    <svg viewBox={`0 0 ${String(WIDTH)} 92`} aria-hidden className="portal-guardians">
      {drawn.map((name, at) => {
        const x = middle + (at - (drawn.length - 1) / 2) * gap;
        const isRest = at === MOST_DRAWN - 1 && names.length > MOST_DRAWN;
        return (
          <g key={at}>
            <path d={`M${String(middle)} 34C${String(middle)} 50 ${String(x)} 38 ${String(x)} 54`} data-part="line" />
            <circle cx={x} cy={72} r={18} />
            <text x={x} y={72}>
              {isRest ? `+${String(names.length - at)}` : /\p{L}\p{M}*/u.exec(name)?.[0]}
            </text>
          </g>
        );
      })}
      <path d={ICON_PATHS.lock} transform={`translate(${String(middle - 18)} -2) scale(1.5)`} data-part="lock" />
    </svg>
  );
}
