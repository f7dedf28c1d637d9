import { NumberInput, type NumberInputProps } from '@mantine/core';
import { toAsciiDigits } from '@wardkeep/protocol/internal';

const ARABIC_DECIMAL_POINT = '\u066b';

const plainNumber = (text: string): string => toAsciiDigits(text).replace(ARABIC_DECIMAL_POINT, '.');

/** A number in the digits of any script. They are replaced before Mantine's field reads the change and would drop them. */
export function NumberField(props: NumberInputProps): React.JSX.Element {
  return (
    <NumberInput
      {...props}
      onInput={({ currentTarget: input }) => {
        const plain = plainNumber(input.value);
        if (plain === input.value) return;
        const caret = plainNumber(input.value.slice(0, input.selectionEnd ?? undefined)).length;
        input.value = plain;
        input.setSelectionRange(caret, caret);
      }}
    />
  );
}
