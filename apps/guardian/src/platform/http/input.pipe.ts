import type { ArgumentMetadata, PipeTransform } from '@nestjs/common';
import type { z } from 'zod';
import type { RouteDeclaration } from '@wardkeep/protocol/internal';
import { type PlatformCode, problem } from '../problem/index.js';

const MAX_ISSUES = 8;
const MAX_STEPS = 16;
const MAX_CHARACTERS = 160;
const cut = (text: string): string => (text.length > MAX_CHARACTERS ? `${text.slice(0, MAX_CHARACTERS)}…` : text);

/** Parses a handler's `@Body()`, `@Query()` and `@Param(name)` with the schemas that its route declares. */
export class InputPipe implements PipeTransform {
  constructor(private readonly route: RouteDeclaration) {}

  transform(value: unknown, { type, data: name = '' }: ArgumentMetadata): unknown {
    const { body, query, params } = this.route;
    switch (type) {
      case 'body':
        return parseInput(body, value, 'BODY_INVALID', '');
      case 'query':
        return parseInput(query, value, 'PARAMETER_INVALID', 'query');
      case 'param':
        return parseInput(params?.[name], value, 'PARAMETER_INVALID', name);
      case 'custom':
        return value;
    }
  }
}

/** @throws ProblemError with `code`, and the first issues. */
export function parseInput<T>(schema: z.ZodType<T> | undefined, value: unknown, code: PlatformCode, name: string): T {
  if (schema === undefined) throw new Error('handler takes an input that its route does not declare');
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  // Truncated, because messages and paths echo unknown member names, whose number and length the caller controls.
  const issues = parsed.error.issues.slice(0, MAX_ISSUES).map(({ path, message }) => ({
    path: cut(path.slice(0, MAX_STEPS).map(String).join('.')),
    message: cut(message),
  }));
  const [first] = issues;
  const field = [name, first?.path].filter(Boolean).join('.');
  throw problem(code, `${field}: ${first?.message ?? 'invalid'}`.toLowerCase(), { issues });
}
