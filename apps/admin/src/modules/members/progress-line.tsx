import { Progress, Stack, Text } from '@mantine/core';

export function ProgressLine(props: {
  readonly text: string;
  readonly done: number;
  readonly total: number;
}): React.JSX.Element {
  return (
    <Stack gap={4}>
      <Text role="status">{props.text}</Text>
      <Progress value={(100 * props.done) / props.total} aria-label={props.text} />
    </Stack>
  );
}
