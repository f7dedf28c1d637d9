import { applyDecorators, HttpCode, RequestMapping, RequestMethod, SetMetadata, UsePipes } from '@nestjs/common';
import { type ReadonlyView, type RouteDeclaration, successStatusOf } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { InputPipe } from './input.pipe.js';

const ROUTE = 'wardkeep:route';

type JsonOf<R> = R extends { readonly response: infer Schema } ? ReadonlyView<z.input<Schema>> : unknown;
/** A handler with its own media types may write the response itself. */
type ResultOf<R> = R extends { readonly mediaTypes: readonly string[] } ? unknown : JsonOf<R> | Promise<JsonOf<R>>;

type RouteDecorator<R> = <Handler extends (...inputs: never[]) => ResultOf<R>>(
  target: object,
  name: string,
  descriptor: TypedPropertyDescriptor<Handler>,
) => void;

/**
 * Makes a method the handler of a route of `libs/protocol` or `libs/operator`. The declaration supplies the method, path,
 * status, access rules and input schemas, and the compiler checks the handler's result against the declared response.
 * The node does not start if a handler is routed in any other way.
 */
export function Route<R extends RouteDeclaration>(route: R): RouteDecorator<R> {
  return applyDecorators(
    RequestMapping({ method: RequestMethod[route.method], path: route.path }),
    HttpCode(successStatusOf(route)),
    SetMetadata(ROUTE, route),
    UsePipes(new InputPipe(route)),
  );
}

/** Returns the declaration that {@link Route} attached to a handler. */
export const findRoute = (handler: object): RouteDeclaration | undefined =>
  Reflect.getMetadata(ROUTE, handler) as RouteDeclaration | undefined;
