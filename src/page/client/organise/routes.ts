// The types of this page's requests and answers, taken from the server's tables of routes.

import type { OrganiserApi } from '../../../association/api/table.ts'
import type { MeetingApi } from '../../../meeting/http/table.ts'

type Filled<Path> = Path extends `${infer Before}:${string}/${infer After}`
  ? `${Before}${number}/${Filled<After>}`
  : Path extends `${infer Before}:${string}`
    ? `${Before}${number}`
    : Path & string

type AddressesOf<Route> = Route extends OrganiserApi
  ? Filled<Route['path']> | (Route['query'] extends undefined ? never : `${Filled<Route['path']>}?${string}`)
  : never

type RouteAt<Path, Route> = Route extends OrganiserApi
  ? Path extends AddressesOf<Route>
    ? Route
    : never
  : never

/** Sending changes nothing, so lists may be read-only. */
type Sendable<Body> = unknown extends Body
  ? unknown
  : Body extends Blob
    ? Body
    : { readonly [Field in keyof Body]: Sendable<Body[Field]> }

export type ApiMethod = OrganiserApi['method']
type RoutesBy<Method> = Extract<OrganiserApi, { method: Method }>

export type ApiPath<Method extends ApiMethod> = AddressesOf<RoutesBy<Method>>

/** The further arguments of a call: the body, if the route has one. */
export type ApiBody<Method, Path> = BodyArgument<RouteAt<Path, RoutesBy<Method>>['body']>
type BodyArgument<Body> = [Body] extends [undefined] ? [] : [body: Sendable<Body>]

export type ApiAnswer<Method, Path> = Received<RouteAt<Path, RoutesBy<Method>>['answer']>
type Received<Answer> = Answer extends Response ? Blob : Answer

/** The routes that the page calls with its pass to a meeting. */
export type PassPath = MeetingApi['path']
export type PassBody<Path> = BodyArgument<Extract<MeetingApi, { path: Path }>['body']>
export type PassAnswer<Path> = Extract<MeetingApi, { path: Path }>['answer']

export type InvitationsPath = `/meetings/${number}/invitations`
