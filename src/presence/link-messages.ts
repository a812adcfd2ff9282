import type { Signal } from './commands.ts'
import type { Target } from './endpoint.ts'
import type { Link, Side } from './store/links.ts'

/** Messages between nodes about links. */
export type LinkMessage =
  /** A link was created, or requested again by the connection `again`. */
  | Readonly<{ type: 'linked'; link: Link; again: string | null }>
  /** The links with these tokens have ended. */
  | Readonly<{ type: 'closed'; tokens: readonly string[] }>
  /**
   * The connection `from` has joined. Older connections on the other side should send it an offer, if their
   * number is at least `youngest`.
   */
  | Readonly<{
      type: 'introduce'
      link: Link
      side: Side
      from: string
      number: number
      youngest: number
      again: boolean
    }>
  | Readonly<{ type: 'gone'; link: Link; side: Side; from: string }>
  /**
   * The connection `from` now has the sid `name`. `isForgotten` means that its list of peers was not handed
   * over.
   */
  | Readonly<{
      type: 'renamed'
      link: Link
      side: Side
      from: string
      name: string
      isForgotten: boolean
    }>
  /** A signal for the connection `to`. `side` is the sender's side. */
  | Readonly<{
      type: 'signal'
      token: string
      side: Side
      from: string
      to: string
      signal: Signal | 'init' | 'gone'
    }>
  | Readonly<{ type: 'unreached'; token: string; from: string; to: string }>

/** Asks a node for the numbers of each party's newest `maxIntroduced` + 1 connections. */
export type CrowdMessage = Readonly<{ type: 'crowd'; parties: readonly (Target & { domain: string })[] }>

export type Introduction = Extract<LinkMessage, { type: 'introduce' }>
