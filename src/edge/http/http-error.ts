/** A failed HTTP request. The door that catches it answers with this status, and sends the message in its own format. */
export class HttpError extends Error {
  readonly status: 400 | 401 | 403 | 404 | 409 | 413 | 429 | 500 | 503

  constructor(status: HttpError['status'], message: string) {
    super(message)
    this.status = status
  }
}
