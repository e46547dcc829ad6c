id: repair
number: 5
title: An exactly-once work queue
exports: [frontend, worker]
hints:
  - >
    At each `await`, ask two questions. What if the process dies here? What if the request succeeds, but its reply is lost?
  - >
    Who removes a claim when its worker is gone for good?
  - >
    Two writes that must happen together belong in one `multi`.
  - >
    The shop may repeat an order after a worker has already booked it, and the frontend may have restarted in between. What is left of
    that order by then?
